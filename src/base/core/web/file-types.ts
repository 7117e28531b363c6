// What the portal can do with a file, by the ending of its name. The content never decides, because a user chooses it.

/** The types that a browser displays without running a script in the portal's origin. SVG is safe only as an image. */
const viewableTypes: Readonly<Record<string, string>> = {
  png: 'image/png',
  jpg: 'image/jpeg',
  jpeg: 'image/jpeg',
  gif: 'image/gif',
  webp: 'image/webp',
  bmp: 'image/bmp',
  svg: 'image/svg+xml',
  pdf: 'application/pdf',
};

export function viewableTypeOf(name: string): string | undefined {
  const ending = /\.([a-z]+)$/.exec(name.toLowerCase())?.[1] ?? '';
  return Object.hasOwn(viewableTypes, ending) ? viewableTypes[ending] : undefined;
}

/** The name of an archive without its ending, or undefined if the portal cannot unpack the file. */
export function archiveStemOf(name: string): string | undefined {
  return /^(.+)\.(?:zip|tgz|tar(?:\.(?:gz|bz2|xz|zst))?)$/is.exec(name)?.[1];
}

/** Files are compared by the SHA-256 of each block, because a browser can hash only what fits into its memory. */
export const checksumBlockBytes = 16 * 1024 * 1024;

/** The size up to which a text file is shown completely and can be edited. */
export const maxTextBytes = 1024 * 1024;
