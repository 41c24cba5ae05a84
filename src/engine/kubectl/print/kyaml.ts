const PLAIN_KEY = /^[A-Za-z_](?:[\w./-]*\w)?$/;
const AMBIGUOUS = /^(?:y|n|yes|no|on|off|true|false|null|_[\d_]*)$/i;

function stringText(text: string, indent: string): string {
  if (!text.includes('\n')) return JSON.stringify(text);
  const lines = text.match(/[^\n]+\n?|\n/g)!.map((line) => {
    const escaped = JSON.stringify(line).slice(1, -1);
    return `${indent}  ${line.startsWith(' ') ? '\\' : ' '}${escaped}\\\n`;
  });
  return `"\\\n${lines.join('')}${indent}  "`;
}

/** Returns a value as KYAML: YAML in flow style with quoted strings. Models: sigs.k8s.io/yaml/kyaml */
export function kyaml(value: unknown, indent = ''): string {
  if (typeof value === 'string') return stringText(value, indent);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const inner = `${indent}  `;
  if (Array.isArray(value)) {
    return value.every((item) => typeof item === 'object' && item !== null)
      ? `[${value.map((item) => kyaml(item, indent)).join(', ')}]`
      : `[\n${value.map((item) => `${inner}${kyaml(item, inner)},\n`).join('')}${indent}]`;
  }
  const lines = Object.entries(value)
    .filter(([, v]) => v !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, v]) => {
      const name = PLAIN_KEY.test(key) && !AMBIGUOUS.test(key) ? key : JSON.stringify(key);
      return `${inner}${name}: ${kyaml(v, inner)},\n`;
    });
  return lines.length === 0 ? '{}' : `{\n${lines.join('')}${indent}}`;
}
