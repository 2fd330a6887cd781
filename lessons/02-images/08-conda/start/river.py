"""The volume of a flood: the area under the curve of the river's flow."""

import numpy as np

print("NumPy", np.__version__)
hours, flow = np.loadtxt("flow.csv", delimiter=",", skiprows=1, unpack=True)
print(f"Volume: {np.trapz(flow, hours * 3600):,.0f} cubic metres")
