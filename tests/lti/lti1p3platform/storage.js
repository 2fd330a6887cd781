// The platform's side of LTI's postMessage storage, which lti1p3platform lacks.
const stored = new Map();
addEventListener("message", ({ source, origin, data }) => {
    const key = `${origin} ${data.key}`;
    if (data.subject === "lti.put_data") stored.set(key, data.value);
    source.postMessage({ ...data, subject: `${data.subject}.response`, value: stored.get(key) }, origin);
});
