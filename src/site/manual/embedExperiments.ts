function embed(paragraph: HTMLElement): void {
  const element = document.createElement('kubarium-cluster');
  element.setAttribute('experiment', paragraph.dataset['experiment']!);
  element.setAttribute('label', paragraph.textContent);
  paragraph.append(element);
}

/**
 * Embeds each experiment of the page when the reader scrolls to its link. A lazy iframe alone would
 * download Kubarium while it is still several screens away.
 */
export function embedExperiments(): void {
  const script = Object.assign(document.createElement('script'), { src: '../embed.js' });
  const observer = new IntersectionObserver((entries) => {
    for (const { target } of entries.filter((entry) => entry.isIntersecting)) {
      observer.unobserve(target);
      if (!script.isConnected) document.head.append(script);
      embed(target as HTMLElement);
    }
  });
  for (const paragraph of document.querySelectorAll('[data-experiment]'))
    observer.observe(paragraph);
}
