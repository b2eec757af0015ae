package io.evenkeel.admin;

import io.evenkeel.core.action.Author;

/** Who gives an order, and why. Colleagues see both, so an empty reason causes an {@link OrderRefusedException}. */
public record Attribution(Author by, String reason) {
    public Attribution {
        if (reason.isBlank()) {
            throw new OrderRefusedException("the reason is empty. Say why you give this order: your colleagues see it");
        }
    }
}
