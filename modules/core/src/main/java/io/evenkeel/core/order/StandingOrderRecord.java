package io.evenkeel.core.order;

/** A value on the topic {@code standing-orders}. Its key is {@code kind/subject#id}, with the kind in lower case. */
public sealed interface StandingOrderRecord permits StandingOrder, OrderRelease {

    String key();
}
