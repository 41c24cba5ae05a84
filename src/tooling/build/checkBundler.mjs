// Fails with the likely cause if the binary of Vite's bundler does not load. The bundler itself
// blames npm for that, and advises deleting the lockfile.

const MISSING = 'It is not installed for this system. Run "npm ci" here, without --omit=optional.';

const BLOCKED = `Smart App Control or another security policy has probably blocked it, because it is not signed.
Build Kubarium in WSL or on another computer, or open a published copy.`;

/** Returns the messages of an error's causes, except that a file was not found. */
function refusalsIn({ cause }) {
  if (!cause) return [];
  const [line] = cause.message.split('\n');
  return [...refusalsIn(cause), ...(line.startsWith('Cannot find module') ? [] : [line])];
}

try {
  await import('vite');
} catch (error) {
  if (!error.message.includes('native binding')) throw error;
  const refusals = refusalsIn(error);
  const cause = refusals.length === 0 ? [MISSING] : process.platform === 'win32' ? [BLOCKED] : [];
  const lines = ['The bundler, Rolldown, cannot load its binary.', ...refusals, ...cause];
  console.error(lines.join('\n'));
  process.exit(1);
}
