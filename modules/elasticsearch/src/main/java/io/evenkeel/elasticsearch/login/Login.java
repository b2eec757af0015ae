package io.evenkeel.elasticsearch.login;

import java.net.URI;
import java.util.Map;

/** How to log in to a cluster. Logins from the same place must be equal, also if the secret has changed. */
@FunctionalInterface
public interface Login {

    /** Sends no header. */
    Login NONE = (_, _, _) -> Map.of();

    String AUTHORIZATION = "Authorization";

    /**
     * The headers that one request needs. A signature also names the {@code Host} that it has signed.
     *
     * @param url with path and query, exactly as they are sent
     * @throws IllegalStateException when the secret can't be read
     */
    Map<String, String> headers(String method, URI url, byte[] body);

    /** Whether it signs requests with AWS SigV4. */
    default boolean signs() {
        return false;
    }

    /** Always sends this value of the header {@code Authorization}. */
    static Login of(String authorization) {
        return (_, _, _) -> Map.of(AUTHORIZATION, authorization);
    }
}
