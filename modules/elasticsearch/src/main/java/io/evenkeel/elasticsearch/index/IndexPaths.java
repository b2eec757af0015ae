package io.evenkeel.elasticsearch.index;

import io.evenkeel.core.text.UrlText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Puts many index names into URL paths. */
public final class IndexPaths {

    /** It leaves room for the endpoint and the query, because the HTTP request line is limited to 4 KiB. */
    private static final int LONGEST_PATH = 3_000;

    private IndexPaths() {}

    /** Joins the names into as few paths as possible, each short enough for one request. */
    public static List<String> join(Collection<String> names) {
        var paths = new ArrayList<String>();
        for (String name : names) {
            String encoded = UrlText.encode(name);
            boolean fits = !paths.isEmpty() && paths.getLast().length() + encoded.length() + 1 < LONGEST_PATH;
            paths.add(fits ? paths.removeLast() + "," + encoded : "/" + encoded);
        }
        return paths;
    }
}
