package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.regex.Pattern;

/** Classifies requests by whether they may be retried and whether they may fall back. */
enum RequestKind {
    /** A search or count, which may fall back to the passive cluster. */
    SEARCH,
    /** A request that libraries send at startup, such as a ping or a mapping lookup. It may fall back. */
    METADATA,
    /** A get or multi-get. It promises the newest version, so it falls back only if the application allows that. */
    GET,
    /** A read that stays on the active cluster. */
    READ,
    /** A write for which a 429 response means that Elasticsearch has applied nothing. */
    DOCUMENT_WRITE,
    /**
     * All other requests. They are never retried once sent: an update by query can return 429 halfway through, and a
     * retried scroll skips a page.
     */
    OTHER;

    private static final String INDEX = "(/_all|/[^_/][^/]*)?";
    private static final Pattern SEARCHES = Pattern.compile(INDEX + "/(_m?search(/template)?|_count)");
    private static final Pattern POSTED_READS = Pattern.compile(INDEX + "/(_mget|_field_caps)");
    private static final Pattern GETS = Pattern.compile(INDEX + "/(_mget|(_doc|_source)/[^/]+)");
    private static final Pattern DEFINITIONS = Pattern
            .compile(INDEX + "(/(_mappings?|_settings|_alias|_aliases|_field_caps)(/.*)?)?/?|/_cluster/health(/.*)?");
    private static final Pattern DOCUMENTS = Pattern.compile(INDEX + "/(_bulk|_doc|(_doc|_create|_update)/[^/]+)");
    /**
     * Finds a point in time in a search body. It also matches escaped quotes, which occur in the source of a search
     * template.
     */
    private static final Pattern POINT_IN_TIME = Pattern.compile("\"pit\\\\?\"\\s*:\\s*\\{\\s*\\\\?\"(id|keep_alive)");

    static RequestKind of(PreparedRequest request) {
        String path = request.path();
        if (isScroll(request)) {
            return OTHER;
        }
        if (SEARCHES.matcher(path).matches()) {
            return hasPointInTime(request) ? READ : SEARCH;
        }
        if (request.method().equals("GET") || request.method().equals("HEAD") || POSTED_READS.matcher(path).matches()) {
            if (GETS.matcher(path).matches()) {
                return GET;
            }
            return DEFINITIONS.matcher(path).matches() ? METADATA : READ;
        }
        return DOCUMENTS.matcher(path).matches() ? DOCUMENT_WRITE : OTHER;
    }

    /** Returns whether the request opens or uses a scroll or a point in time. */
    static boolean hasCursor(PreparedRequest request) {
        return isScroll(request) || request.path().endsWith("/_pit")
                || (SEARCHES.matcher(request.path()).matches() && hasPointInTime(request));
    }

    private static boolean isScroll(PreparedRequest request) {
        return request.path().startsWith("/_search/scroll") || request.parameters().containsKey("scroll");
    }

    private static boolean hasPointInTime(PreparedRequest request) {
        byte[] body = request.body();
        String text = body == null ? "" : new String(body, ISO_8859_1);
        return text.contains("\"pit") && POINT_IN_TIME.matcher(text).find();
    }

    boolean isRead() {
        return this != DOCUMENT_WRITE && this != OTHER;
    }

    /** Classifies the response to a request of this kind. "Not found" is a valid result, except for a search. */
    ResponseVerdict judge(PreparedRequest request, BufferedResponse answer) {
        if (this == SEARCH) {
            return ResponseVerdict.of(answer.statusCode(), answer.content(), request.hasTimeout());
        }
        boolean isHead = request.method().equals("HEAD");
        if (this == GET && !isHead && !request.path().contains("/_source/")) {
            return ResponseVerdict.of(answer.hasStatus(404) ? 200 : answer.statusCode(), answer.content(), false);
        }
        return answer.hasStatus(404) ? ResponseVerdict.COMPLETE : ResponseVerdict.ofStatus(answer.statusCode());
    }

    boolean canRepeatAfter(Outcome outcome) {
        return outcome.isNotSent() || switch (this) {
            case SEARCH, METADATA, GET, READ -> outcome.isUnavailable();
            case DOCUMENT_WRITE -> outcome.hasStatus(429);
            case OTHER -> false;
        };
    }
}
