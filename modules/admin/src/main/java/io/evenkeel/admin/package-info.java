/**
 * What commands and the API share: {@link io.evenkeel.admin.FleetView} for the present,
 * {@link io.evenkeel.admin.History} for the past, and {@link io.evenkeel.admin.Orders} for changes.
 */
@NullMarked
package io.evenkeel.admin;

import org.jspecify.annotations.NullMarked;
