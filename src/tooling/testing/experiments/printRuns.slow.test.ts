import { expect, it, onTestFinished, vi } from 'vitest';

it('prints the outcome and the state hash of an experiment', async () => {
  const printed: string[] = [];
  const spies = [
    vi.spyOn(process, 'argv', 'get').mockReturnValue(['node', 'printRuns.js', 'ubuntu', '--main']),
    vi.spyOn(process.stdout, 'write').mockImplementation((text) => printed.push(String(text)) > 0),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  await (
    await import('./printRuns.ts')
  ).printed;
  expect(printed.join('')).toMatch(/=> [^]*state hash: \w+/);
  expect(printed.join('')).not.toContain('ERROR');
});
