/** The checks of an installation, which {@code evenkeel doctor} prints. */
@NullMarked
package io.evenkeel.server.doctor;

import org.jspecify.annotations.NullMarked;
