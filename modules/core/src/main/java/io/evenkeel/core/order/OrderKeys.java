package io.evenkeel.core.order;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.order.StandingOrder.Kind;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys of the topic {@code standing-orders}. A tombstone, or a value that cannot be decoded, has nothing else. */
public final class OrderKeys {

    /** The key of {@link StandingOrder#afterLoss}. */
    public static final String AFTER_LOSS = of(Kind.DISARM, Subject.everything(), OrderKeys.AFTER_LOSS_ID);

    public static final String AFTER_LOSS_ID = "orders-lost";

    /** The id of {@link StandingOrder#untilDirectionIsKnown}. */
    public static final String DIRECTION_UNKNOWN_ID = "direction-unknown";

    private static final char ID = '#';

    private OrderKeys() {}

    /** @param id null if another program has written an order without one */
    public static String of(Kind kind, Subject subject, @Nullable String id) {
        return kind.label() + "/" + subject + (id == null ? "" : ID + id);
    }

    /** Also of a kind that this version does not know. */
    public static String kindLabel(String key) {
        return key.split("/", 2)[0];
    }

    /** Empty for a kind of a newer version. */
    static Optional<Kind> kind(String key) {
        return Arrays.stream(Kind.values()).filter(kind -> key.startsWith(kind.label() + "/")).findFirst();
    }

    public static Subject subject(String key) {
        int end = key.lastIndexOf(ID);
        String text = key.substring(key.indexOf('/') + 1, end < 0 ? key.length() : end);
        return kind(key).map(kind -> kind.subject(text)).orElseGet(() -> Subject.parse(text));
    }

    static @Nullable String id(String key) {
        int end = key.lastIndexOf(ID);
        return end < 0 || end == key.length() - 1 ? null : key.substring(end + 1);
    }

    /** False for a hold of everything: only an {@link OrderRelease} ends it. */
    public static boolean endsByTombstone(String key) {
        return !key.equals(of(Kind.HOLD, Subject.everything(), id(key)));
    }
}
