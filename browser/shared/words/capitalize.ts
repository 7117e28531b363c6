// Capitalizes a lowercase console title for use as a heading or label.

export function capitalize(title: string): string {
  return title.charAt(0).toUpperCase() + title.slice(1);
}
