package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.regex.Pattern;

/** What a request does, as far as it matters for repeating it. */
enum RequestKind {
    /** A read that the other cluster may answer. */
    SEARCH,
    /** A read that stays on the active cluster. A get may guard a later write, and a point in time lives there. */
    READ,
    /** A write of which Elasticsearch has applied nothing if it answers 429. */
    DOCUMENT_WRITE,
    /** All other requests. An update by query can answer 429 halfway, and a repeated scroll skips a page. */
    OTHER;

    private static final String INDEX = "(/_all|/[^_/][^/]*)?";
    private static final Pattern SEARCHES = Pattern.compile(INDEX + "/(_m?search(/template)?|_count)");
    private static final Pattern READS = Pattern.compile(INDEX + "/(_mget|_field_caps)");
    private static final Pattern DOCUMENTS = Pattern.compile(INDEX + "/(_bulk|_doc|(_doc|_create|_update)/[^/]+)");
    /** The quotes are escaped in the source of a template. */
    private static final Pattern POINT_IN_TIME = Pattern.compile("\"pit\\\\?\"\\s*:\\s*\\{\\s*\\\\?\"(id|keep_alive)");

    static RequestKind of(PreparedRequest request) {
        String path = request.path();
        if (path.startsWith("/_search/scroll") || request.parameters().containsKey("scroll")) {
            return OTHER;
        }
        if (SEARCHES.matcher(path).matches()) {
            return hasPointInTime(request) ? READ : SEARCH;
        }
        if (request.method().equals("GET") || request.method().equals("HEAD") || READS.matcher(path).matches()) {
            return READ;
        }
        return DOCUMENTS.matcher(path).matches() ? DOCUMENT_WRITE : OTHER;
    }

    private static boolean hasPointInTime(PreparedRequest request) {
        byte[] body = request.body();
        String text = body == null ? "" : new String(body, ISO_8859_1);
        return text.contains("\"pit") && POINT_IN_TIME.matcher(text).find();
    }

    boolean isRead() {
        return this == SEARCH || this == READ;
    }

    boolean canRepeatAfter(Outcome outcome) {
        return outcome.isNotSent() || switch (this) {
            case SEARCH, READ -> outcome.isUnavailable();
            case DOCUMENT_WRITE -> outcome.hasStatus(429);
            case OTHER -> false;
        };
    }
}
