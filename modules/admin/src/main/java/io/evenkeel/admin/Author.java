package io.evenkeel.admin;

/** Who gives an order, and why. Colleagues see both, so an empty one causes an {@link OrderRefusedException}. */
public record Author(String name, String reason) {
    public Author {
        if (name.isBlank()) {
            throw new OrderRefusedException("the name is empty. Say who gives this order");
        }
        if (reason.isBlank()) {
            throw new OrderRefusedException("the reason is empty. Say why you give this order: your colleagues see it");
        }
    }
}
