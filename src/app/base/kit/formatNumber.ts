import i18next from 'i18next';

/** Groups digits: `3,108` in Korean, otherwise with a narrow no-break space. */
export function formatNumber(n: number): string {
  return String(n).replace(/\B(?=(\d{3})+$)/g, i18next.language === 'ko' ? ',' : '\u202f');
}
