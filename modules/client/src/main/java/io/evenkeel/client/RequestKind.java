package io.evenkeel.client;

import co.elastic.clients.transport.http.TransportHttpClient.Request;
import java.util.regex.Pattern;

/** What a request does, as far as it matters for repeating it. */
enum RequestKind {
    /** A read whose answer may be cached. */
    SEARCH,
    READ,
    /** A write of which Elasticsearch has applied nothing if it answers 429. */
    DOCUMENT_WRITE,
    /** All other requests. An update by query can answer 429 halfway, and a repeated scroll skips a page. */
    OTHER;

    private static final String INDEX = "(/_all|/[^_/][^/]*)?";
    private static final Pattern SEARCHES = Pattern.compile(INDEX + "/(_search|_search/template|_count)");
    private static final Pattern READS = Pattern.compile(INDEX + "/(_msearch|_msearch/template|_mget|_field_caps)");
    private static final Pattern DOCUMENTS = Pattern.compile(INDEX + "/(_bulk|_doc|(_doc|_create|_update)/[^/]+)");

    static RequestKind of(Request request) {
        String path = request.path();
        if (path.startsWith("/_search/scroll") || request.queryParams().containsKey("scroll")) {
            return OTHER;
        }
        if (SEARCHES.matcher(path).matches()) {
            return SEARCH;
        }
        if (request.method().equals("GET") || request.method().equals("HEAD") || READS.matcher(path).matches()) {
            return READ;
        }
        return DOCUMENTS.matcher(path).matches() ? DOCUMENT_WRITE : OTHER;
    }

    boolean isRead() {
        return this == SEARCH || this == READ;
    }

    boolean canRepeatAfter(Attempt attempt) {
        return attempt.error() instanceof NotSentException || switch (this) {
            case SEARCH, READ -> attempt.isUnavailable();
            case DOCUMENT_WRITE -> attempt.status() == 429;
            case OTHER -> false;
        };
    }
}
