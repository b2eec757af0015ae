/** Times, names and addresses, as people read and write them. */
@NullMarked
package io.evenkeel.core.text;

import org.jspecify.annotations.NullMarked;
