/** Tests of the action consumer on a real broker and registry. */
@NullMarked
package io.evenkeel.actions.cases;

import org.jspecify.annotations.NullMarked;
