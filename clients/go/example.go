// An example client for the register workload, for a store with an HTTP API.
package main

func main() {
	Serve(func(c *Client) Operations {
		return Operations{
			"read": func(call Call) (any, error) {
				found, err := c.Request("GET", "/kv/"+call.Key, nil)
				if Status(err) == 404 {
					return nil, nil
				}
				if err != nil {
					return nil, err
				}
				return found.(map[string]any)["value"], nil
			},
			"write": func(call Call) (any, error) {
				return c.Request("PUT", "/kv/"+call.Key, map[string]any{"value": call.Value})
			},
			"cas": func(call Call) (any, error) {
				change := call.Value.([]any)
				body := map[string]any{"from": change[0], "to": change[1]}
				_, err := c.Request("POST", "/kv/"+call.Key+"/cas", body)
				if Status(err) == 409 {
					return nil, Fail("precondition")
				}
				return nil, err
			},
		}
	})
}
