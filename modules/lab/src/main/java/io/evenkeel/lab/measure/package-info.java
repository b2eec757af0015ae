/** Measures how long applications are not served after a fault, with Evenkeel and with Route 53 alone. */
@NullMarked
package io.evenkeel.lab.measure;

import org.jspecify.annotations.NullMarked;
