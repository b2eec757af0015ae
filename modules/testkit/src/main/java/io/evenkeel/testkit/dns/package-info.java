/** The lab's name server. It serves the hosted zones of the lab's AWS endpoint. */
@NullMarked
package io.evenkeel.testkit.dns;

import org.jspecify.annotations.NullMarked;
