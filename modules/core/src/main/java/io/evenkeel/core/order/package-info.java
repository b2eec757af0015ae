/** Orders of operators, and which of them wins. */
@NullMarked
package io.evenkeel.core.order;

import org.jspecify.annotations.NullMarked;
