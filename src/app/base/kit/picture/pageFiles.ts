// What an image of SVG needs from the page, because it can load no file itself.

/** Returns the page's style sheets. Those of a browser's extension cannot be read. */
export function ownSheets(): readonly CSSStyleSheet[] {
  return [...document.styleSheets].filter(({ href }) => href?.startsWith(window.origin) ?? true);
}

/** Returns undefined if a file cannot be fetched. Offline, an expired copy in the HTTP cache will do. */
export async function fetchKept(url: URL | string): Promise<Blob | undefined> {
  try {
    const response = await fetch(url, { cache: 'force-cache' });
    return response.ok ? await response.blob() : undefined;
  } catch {
    return undefined;
  }
}

export async function dataUrlOf(file: Blob): Promise<string> {
  const reader = new FileReader();
  await new Promise((resolve) => {
    reader.addEventListener('loadend', resolve);
    reader.readAsDataURL(file);
  });
  return reader.result as string;
}
