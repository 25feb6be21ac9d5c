package muster.engine.cluster;

import java.util.List;

/**
 * One request in the language of a store. Each store's {@link Client} documents its language.
 *
 * @param text an SQL statement, the name of a command, or the type of a message
 * @param parameters its values, which never become part of the text
 */
public record Request(String text, List<String> parameters) {
    public Request {
        parameters = List.copyOf(parameters);
    }
}
