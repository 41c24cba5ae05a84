/** Formats millicores as kubectl does. */
export function formatCpu(milli: number): string {
  return `${milli}m`;
}

/** Formats bytes with a binary unit: `512Ki`, `150Mi`, `7.9Gi`. */
export function formatMemory(bytes: number): string {
  const mi = bytes / 1024 / 1024;
  if (mi >= 1024) return `${Number((mi / 1024).toFixed(1))}Gi`;
  return mi > 0 && mi < 1 ? `${Math.round(mi * 1024)}Ki` : `${Math.round(mi)}Mi`;
}
