// The one rule for the names of Unix users and groups, in the configuration, the commands and the portal.

/**
 * These names are used as arguments, directory names and entries of sudoers, so none can be read as an option, a path
 * or a list. A dot is allowed after the first character, as in `john.doe`.
 */
export const unixNamePattern = /^[a-z_][a-z0-9_.-]{0,31}$/;
