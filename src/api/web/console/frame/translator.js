// Each folder has its own table, so that one English word can have different translations in different views.
import { language } from '../../buyer/ui/format.js';

/**
 * @param {Record<string, string>} korean by the English sentence with its gaps numbered: '{0} sold'
 * @returns {(parts: TemplateStringsArray, ...values: (string | number)[]) => string} a template tag
 */
export const translator =
  (korean) =>
  (parts, ...values) => {
    const english = parts.reduce((text, part, i) => `${text}{${i - 1}}${part}`);
    return ((language === 'ko' && korean[english]) || english).replace(/\{(\d)\}/g, (_, i) => String(values[i]));
  };
