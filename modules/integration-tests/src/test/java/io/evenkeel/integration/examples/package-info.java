/** Code that the documentation contains literally. */
@NullMarked
package io.evenkeel.integration.examples;

import org.jspecify.annotations.NullMarked;
