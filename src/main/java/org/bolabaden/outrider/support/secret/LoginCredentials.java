package org.bolabaden.outrider.support.secret;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The credentials for logging in to a server.
 *
 * @param user the user name; empty for the server's default user
 * @param passwordFile a file that holds only the password
 */
public record LoginCredentials(Optional<String> user, Path passwordFile) {}
