/** The script that the report's pages have when they are served. */
import { handleForms } from '../../../feedback/viewer/page/browser/forms.ts';

handleForms();
