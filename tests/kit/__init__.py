# SPDX-License-Identifier: MIT
"""What the Python tests of several folders share.

Python looks for modules beside the script that it runs. Each folder that uses this package therefore has a symbolic
link to it, named kit, and its scripts run directly, without PYTHONPATH.
"""
