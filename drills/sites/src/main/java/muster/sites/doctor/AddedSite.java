package muster.sites.doctor;

import java.util.List;
import muster.sites.registry.SiteEntry;

/**
 * A site that was added.
 *
 * @param notices what the operator should know about its nodes, one sentence each
 */
public record AddedSite(SiteEntry entry, List<String> notices) {

    public AddedSite {
        notices = List.copyOf(notices);
    }
}
