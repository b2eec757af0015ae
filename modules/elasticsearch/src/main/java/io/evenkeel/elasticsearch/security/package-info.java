/**
 * Reads what the security of a cluster allows: its users and roles ({@link Accounts}), and whether the caller sees a
 * whole index ({@link PartialView}). It is read-only.
 */
@NullMarked
package io.evenkeel.elasticsearch.security;

import org.jspecify.annotations.NullMarked;
