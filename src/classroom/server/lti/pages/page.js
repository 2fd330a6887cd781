/** The browser's part of a launch. The server names one of `steps` in each page. */

/** @typedef {{ key: string, frame?: string, origin: string }} Place Where a login's verifier is stored. */

/** Milliseconds. A platform may announce storage and then not respond, as in a mobile app. */
const PLATFORM_WAIT = 3_000;

const NO_STORAGE = "Your browser does not let Drydock store data. Allow it for this site, then open the link again.";

const form = document.querySelector("form");
const isFramed = window.parent !== window;
const lms = isFramed ? window.parent : window.opener;

/** @param {string} text */
function say(text) {
    document.querySelector("[role=status]").textContent = text;
}

/**
 * @template T
 * @param {() => T} use
 * @returns {T | undefined} undefined if the browser blocks it.
 */
function unlessBlocked(use) {
    try {
        return use();
    } catch (thrown) {
        console.warn(thrown);
        return undefined;
    }
}

/** @type {(key: string, value: string) => boolean | undefined} */
const store = (key, value) =>
    unlessBlocked(() => {
        sessionStorage.setItem(key, value);
        return true;
    });

/**
 * LTI's postMessage storage. Only the authorization endpoint's origin is told or believed.
 *
 * @param {Place} place
 * @param {"lti.put_data" | "lti.get_data"} subject
 * @param {string} [value]
 * @returns {Promise<{ value?: string } | undefined>} undefined if the platform has none.
 */
async function askPlatform({ key, frame, origin }, subject, value) {
    const target = frame && lms && (frame === "_parent" ? lms : (unlessBlocked(() => lms.frames[frame]) ?? lms));
    if (!target) return undefined;
    const id = `${subject}.${key}`;
    return new Promise(resolve => {
        addEventListener("message", ({ origin: from, data }) => {
            if (from === origin && data?.subject === `${subject}.response` && data.message_id === id)
                resolve(data.error ? undefined : data);
        });
        setTimeout(() => resolve(undefined), PLATFORM_WAIT);
        target.postMessage({ subject, message_id: id, key, value }, origin);
    });
}

const steps = {
    /** @param {{ place: Place, verifier: string, url: string }} step */
    async login({ place, verifier, url }) {
        const isOnPlatform = await askPlatform(place, "lti.put_data", verifier);
        if (store(place.key, verifier) || isOnPlatform) return location.replace(url);
        say(isFramed ? "Your browser does not let Drydock sign you in inside this page." : NO_STORAGE);
        form.hidden = !isFramed;
    },

    /** @param {{ place: Place }} step */
    async confirm({ place }) {
        const own = unlessBlocked(() => sessionStorage.getItem(place.key));
        if (own) sessionStorage.removeItem(place.key);
        form.elements.verifier.value = own ?? (await askPlatform(place, "lti.get_data"))?.value ?? "";
        form.submit();
    },

    offer() {
        // the LMS has opened a window already
        if (!isFramed) return void (form.target = "_self");
        form.addEventListener("submit", () => {
            form.querySelector("button").disabled = true;
            say("Drydock has opened in a new window. To open it again, follow the link in your LMS again.");
        });
    },

    /** @param {{ url: string, key?: string, student?: object }} step */
    open({ url, key, student }) {
        if (student && !store(key, JSON.stringify(student))) say(NO_STORAGE);
        else location.replace(url);
    },

    submit: () => form.submit(),

    registered: () => lms?.postMessage({ subject: "org.imsglobal.lti.close" }, "*"),
};

const step = JSON.parse(document.body.dataset.step);
await steps[step.name]?.(step);
