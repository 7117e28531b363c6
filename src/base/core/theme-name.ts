// The names of the console's themes, as accepted by --theme and HPCHA_THEME.

export const themeNames = ['dark', 'light', 'contrast', 'mono'] as const;

/** The colours of each theme are defined in src/views/kit/theme.ts. */
export type ThemeName = (typeof themeNames)[number];
