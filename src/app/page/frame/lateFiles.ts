/** What `build/lateFilesPlugin.ts` writes into the page. */
interface LateFiles {
  readonly parts: readonly string[];
  readonly terminalCount: number;
  readonly workers: readonly string[];
}

/** Returns the files that the first load leaves out. The development server lists none. */
export function lateFiles(): LateFiles | undefined {
  const list = document.getElementById('late-files')?.textContent;
  return list ? (JSON.parse(list) as LateFiles) : undefined;
}

/** Puts a file into the browser's cache; resolves to whether it arrived. */
export async function fillCache(file: string): Promise<boolean> {
  try {
    const response = await fetch(new URL(file, document.baseURI));
    await response.blob();
    return response.ok;
  } catch {
    return false;
  }
}
