package muster.kubernetes.status;

import java.time.Instant;
import muster.engine.command.Suggestion;
import org.jspecify.annotations.Nullable;

/**
 * What a kubeconfig's way to the API depends on. Each time is the end of a certificate, and null if there is none or it was not seen.
 *
 * @param kubeconfig the file
 * @param addressAdvice what to change if its server does not answer; see {@link muster.kubernetes.Kubeconfig#addressAdvice()}
 * @param clientEnd the kubeconfig's client certificate
 * @param authorityEnd the last of the kubeconfig's CA certificates
 * @param servedEnd the certificate that the API server presents
 */
public record ApiAccess(
        String kubeconfig,
        @Nullable Suggestion addressAdvice,
        @Nullable Instant clientEnd,
        @Nullable Instant authorityEnd,
        @Nullable Instant servedEnd) {}
