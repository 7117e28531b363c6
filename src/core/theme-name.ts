// The names of the console's themes, as accepted by --theme and HPCHA_THEME.

export const themeNames = ['dark', 'light', 'contrast', 'mono'] as const;

/** What each looks like is the screens' business (src/views/kit/theme.ts). */
export type ThemeName = (typeof themeNames)[number];
