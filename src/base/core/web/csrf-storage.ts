// How the portal's pages keep the CSRF token. Cookies are shared between ports, but localStorage belongs to one origin,
// so a script in an app can neither read nor replace the token there.

export const csrfStorageKey = 'hpcha:csrf';
