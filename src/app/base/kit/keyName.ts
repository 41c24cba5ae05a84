const SIGNS: Readonly<Record<string, string>> = {
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Enter: '↵ Enter',
  Escape: 'Esc',
  PageUp: 'Page Up',
  PageDown: 'Page Down',
};

/** A key of the table as keyboards have it printed. */
export function keyName(key: string): string {
  const mac = navigator.userAgent.includes('Mac');
  return key
    .split('+')
    .map((k) => (k === 'Mod' ? (mac ? '⌘' : 'Ctrl') : (SIGNS[k] ?? k.replace(/^[a-z]$/, upper))))
    .join(mac ? ' ' : '+');
}

function upper(letter: string): string {
  return letter.toUpperCase();
}
