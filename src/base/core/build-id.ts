// Identifies the sources that this program was built from. The package and the executable of one build agree on it.

/** The build defines it (scripts/build/build-id.ts). */
declare const embeddedBuildId: string | undefined;

export const buildId: string = typeof embeddedBuildId === 'undefined' ? 'unbuilt' : embeddedBuildId;
