package io.evenkeel.dashboard.api;

/**
 * A request with a valid login.
 *
 * @param query of the URL, still encoded; empty if there is none
 * @param body empty if the endpoint does not take one
 * @param remote IP address of the client
 */
record ApiRequest(Caller caller, String query, String body, String remote) {}
