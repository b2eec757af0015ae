package io.evenkeel.dashboard.api;

import java.util.function.BooleanSupplier;

/**
 * A request with a valid token or session.
 *
 * @param query of the URL, still encoded; empty if there is none
 * @param body empty if the endpoint does not take one
 * @param remote IP address of the client
 * @param stillValid checks the token or session again, for a response that lasts
 */
record ApiRequest(Token caller, String query, String body, String remote, BooleanSupplier stillValid) {}
